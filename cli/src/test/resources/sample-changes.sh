#!/bin/sh
#
# Records a store and the state file of "stats --changes" for ReleasedChangesTest. Run it in the
# empty directory /srv/changes, with sync-diag on the PATH, as a user who may mount a file system.
#
# Each agent is named after the state in which the last check leaves its problem.

set -eu
export AGENT_SYNC_STORE="$PWD/store" XDG_STATE_HOME="$PWD/state"

check() { sync-diag stats --changes >>mails.txt || [ $? = 1 ]; }
fail() { for agent; do sync-diag exec "$agent" -- sh -c 'exit 3' || [ $? = 3 ]; done; }
fix() { for agent; do sync-diag exec "$agent" -- true; done; }
fail_job() { sync-diag step fetch --job "$1" -- sh -c 'echo HTTP 503 >&2; exit 1' || [ $? = 1 ]; }

fail open awaited resolved relapsed paused returned
sync-diag arrive blocked --agent a --with awaited --timeout 30d
sync-diag sync expired --agent a --with absent --timeout 1s || true
fail_job monday
check

fix resolved relapsed paused returned
# The reason has been reported, so this failure is only counted.
fail_job tuesday
check

fail relapsed paused returned
check

# The all-clear of a relapse is held back for an hour.
fix paused returned
check

# In that hour, a problem has to last a minute to be reported again.
fail returned
check

# On a full disk, a check saves the same state in a compressed form.
mkdir disk
mount -t tmpfs -o size=1m none disk
cp -R state/. disk
cat /dev/zero >disk/filler 2>/dev/null || true
XDG_STATE_HOME="$PWD/disk" check
rm disk/filler
cp -R disk state-on-full-disk
umount disk
rmdir disk

date -u +%Y-%m-%dT%H:%M:%S.%NZ >time.txt
rm -rf store/bells state*/sync-diag/*.lock
