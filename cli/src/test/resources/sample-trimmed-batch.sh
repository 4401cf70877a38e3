#!/bin/sh
#
# A batch that ReleasedScriptTest runs again after a release has trimmed it. Run it in an empty
# directory, with sync-diag on the PATH and AGENT_SYNC_STORE set. Each call of the model adds a line
# to "calls". With the argument "fill", the batch runs three times, and a cleanup trims it.
#
# The recorded workers are named after their command lines, including the text of $model.

set -eu
export BY=today
[ "${1:-}" != fill ] || BY='the release'

model='echo "$0" >>calls; echo "$0 by $BY"'
batch() { printf '%s\n' "$@" | sync-diag fanout notes --job trimmed-batch -- sh -c "$model"; }

if [ "${1:-}" = fill ]; then
  for day in monday tuesday wednesday; do batch archive $day; done
  sync-diag cleanup --job trimmed-batch --older-than=365d --history-older-than=0s
else
  batch archive wednesday
  # The cleanup has deleted the result for monday.
  batch archive monday wednesday thursday
fi
