#!/bin/sh
#
# Finished jobs that ReleasedScriptTest runs again, with results of `step`, `fanout` and
# `exec --deliver-to` whose command lines name files. Run it in an empty directory, with sync-diag
# on the PATH and AGENT_SYNC_STORE set. Each call of the model adds a line to "calls".
#
# The argument "fill" changes the text of model.sh. The release has stored nothing about that file,
# so a later version has no reason to repeat a call.

set -eu
by=today
[ "${1:-}" != fill ] || by='the release'

cat >model.sh <<MODEL
echo "\$1" >>calls
echo "\$1 by $by"
MODEL
for name in prompt wind tides; do echo "About $name" >$name.txt; done

sync-diag step plan --job single-step -- sh model.sh plan --prompt=prompt.txt
printf '%s\n' wind tides | sync-diag fanout notes --job batch -- sh model.sh {} {}.txt

sync-diag exec solar --job workers --deliver-to findings --stdout -- sh model.sh solar >/dev/null
sync-diag gather findings --job workers --agent lead --from solar --results-dir found >/dev/null
cat found/solar.txt

sync-diag resume --job program -- sh -ec '
  sync-diag step outline -- sh model.sh outline prompt.txt
  sync-diag fanout drafts --files wind.txt tides.txt -- sh model.sh {}
  sync-diag exec critic --deliver-to reviews --stdout -- sh model.sh critic >/dev/null
  sync-diag gather reviews --agent lead --from critic --results-dir reviews >/dev/null
  cat reviews/critic.txt'
