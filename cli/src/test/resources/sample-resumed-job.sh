#!/bin/sh
#
# The job that ReleasedScriptTest finishes. Run it in an empty directory, with a UTF-8 locale,
# sync-diag on the PATH and AGENT_SYNC_STORE set. Each call of the model adds a line to "calls".
# With the argument "fill", the job stops halfway, creates the file "halfway" and waits to be killed.
#
# The recorded steps are named after their command lines, including the text of $model.

set -eu
export AGENT_SYNC_JOB=script
export BY=today
[ "${1:-}" != fill ] || BY='the release'

model='
  echo "$0" >>calls
  case $BY:$0 in "the release":in-flight-*) touch "$0"; exec sleep 600 ;; esac
  echo "$0 by $BY"'

sync-diag resume
sync-diag step plan --timeout 2m -- sh -c "$model" plan 'grüße €' '' 'two  words'
printf 'grüße €\n\377\000' | sync-diag step notes --timeout 2m --stdin -- sh -c "$model" notes
sync-diag step empty --timeout 2m --stdin -- sh -c "$model" empty </dev/null

sync-diag exec solar --deliver-to findings --stdout -- sh -c "$model" solar
sync-diag exec wind --deliver-to findings --payload @wind.json -- \
  sh -c 'printf "{\"text\":\"%s\"}" "$(sh -c "$0" wind)" >wind.json' "$model"
sync-diag exec tides --deliver-to findings --stdout -- sh -c "$model" in-flight-worker &
worker=$!
sync-diag step review --timeout 2m -- sh -c "$model" in-flight-step >review &
step=$!
sync-diag gather findings --agent lead --from solar,wind,tides --timeout 2m --loss-grace 2m \
  --results-dir found >/dev/null &
lead=$!

if [ "${1:-}" = fill ]; then
  until [ -f in-flight-worker ] && [ -f in-flight-step ] &&
    sync-diag explain findings | grep -qw lead; do sleep 1; done
  touch halfway
fi
wait $worker
wait $step
wait $lead

cat review found/solar.txt found/tides.txt found/wind.json >all
sync-diag step summary --timeout 2m --stdin -- sh -c "$model; cat" not-started <all
