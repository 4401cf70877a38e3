#!/bin/sh
#
# Records the results and stops that ReleasedOriginsTest continues from. Run it in the empty directory
# /srv/origins, with sync-diag on the PATH. Each call of the model adds a line to "calls".
# If AGENT_SYNC_STORE is not set, it records the jobs of the default store instead.

set -eu
export BY='the release'

cat >model.sh <<'MODEL'
echo "$1" >>calls
for word; do
  case $word in
    *.log) echo "$1" >>"$word" ;;
    *.md) echo "About $1" >"$word" ;;
  esac
done
echo "$1 by ${BY:-today}"
MODEL
for name in finished kept held style notes wind tides; do echo "The first text of $name" >$name.txt; done
echo begun >run.log

# The stages of these jobs run in another directory than resume.
mkdir part
cat >program.sh <<'PROGRAM'
set -e
cd part
sync-diag step s -- sh ../model.sh plan
printf '%s\n' wind tides | sync-diag fanout s2 -- sh ../model.sh {}
PROGRAM

if [ -z "${AGENT_SYNC_STORE:-}" ]; then
  sync-diag resume --job program -- sh program.sh
  sync-diag step s --job single -- sh model.sh plan
  exit
fi

# Runs the stage of the job $1-$2, with any further options. Its prompt is $2.txt.
stage() {
  kind=$1 job=$1-$2 prompt=$2.txt
  shift 2
  set -- --job "$job" "$@" -- sh model.sh
  case $kind in
    step) sync-diag step s "$@" plan "$prompt" --style=style.txt 'Review notes.txt' run.log "$job.md" ;;
    batch)
      printf '%s\n' wind tides |
        sync-diag fanout s "$@" {} "$prompt" --style=style.txt 'Review notes.txt' run.log "$job-{}.md" {}.txt
      ;;
    worker)
      sync-diag exec w --deliver-to s --stdout "$@" review "$prompt" --style=style.txt 'Review notes.txt' run.log "$job.md" &&
        sync-diag gather s --job "$job" --agent lead --from w
      ;;
  esac
}

for kind in step batch worker; do
  for state in finished kept held; do stage $kind $state; done
done
for name in kept held; do echo "The second text of $name" >$name.txt; done
for kind in step batch worker; do
  stage $kind kept --changed keep
  code=0
  stage $kind held || code=$?
  [ $code = 2 ]
done

sync-diag exec w --deliver-to outside --stdout -- sh model.sh outside finished.txt
