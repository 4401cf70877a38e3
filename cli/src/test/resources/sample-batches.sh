#!/bin/sh
#
# Three jobs that ReleasedScriptTest runs again: a finished batch, a program with a stage that is
# waiting after `redo`, and a half-finished batch with a large result. Run it in an empty directory,
# with a UTF-8 locale, sync-diag on the PATH and AGENT_SYNC_STORE set. Each call of the model adds a
# line to "calls". With the argument "fill", the last job stops halfway, creates the file "halfway"
# and waits to be killed.
#
# The recorded workers are named after their command lines, including the text of $model.

set -eu
export BY=today
[ "${1:-}" != fill ] || BY='the release'

# More than 255 KiB, except on the engine that holds no large results.
case $AGENT_SYNC_STORE in zookeeper:*) lines=10 ;; *) lines=18000 ;; esac
awk -v lines=$lines 'BEGIN { while (lines--) print "grüße \"€\" \\" }' >large

export model='
  echo "$0" >>calls
  case $BY:$0 in
    "the release:failed") exit 1 ;;
    "the release:in-flight") touch halfway; exec sleep 600 ;;
    *:large) cat large ;;
    *) echo "$0 by $BY" ;;
  esac'

outcome() {
  sync-diag explain --job "$1" -o json | grep -o '"outcome":"[A-Z]*"' | sed -n "1s/.*:/$1: /p"
}
[ "${1:-}" = fill ] || outcome redone-script

# Neither the inputs nor the names of their workers are in order.
printf 'chapter %s\n' 9 10 11 2 1 | sync-diag fanout chapters --job finished-batch -- sh -c "$model"

for topic in wind tides solar; do echo "About $topic" >$topic.txt; done
sync-diag resume --job redone-script -- sh -ec '
  sync-diag step plan -- sh -c "$model" plan
  sync-diag fanout findings --files wind.txt tides.txt solar.txt -- sh -c "$model" {} >findings
  sync-diag step summary --stdin -- sh -c "$model; cat" summary <findings'
[ "${1:-}" != fill ] || sync-diag redo findings tides.txt --job redone-script

printf '%s\n' small large failed in-flight queued |
  sync-diag fanout drafts --job killed-batch -P 1 --results-dir drafts -- sh -c "$model" >/dev/null
cmp large drafts/large.txt
cat drafts/small.txt drafts/failed.txt drafts/in-flight.txt drafts/queued.txt
for job in finished-batch redone-script killed-batch; do outcome $job; done
