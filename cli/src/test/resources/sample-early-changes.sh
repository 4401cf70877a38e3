#!/bin/sh
#
# Records a store and the state file of "stats --changes" for RealFaultsTest, with a release that is
# too old for sample-changes.sh. Run it in the empty directory /srv/changes, with sync-diag on the
# PATH.

set -eu
export AGENT_SYNC_STORE="$PWD/store" XDG_STATE_HOME="$PWD/state"

for agent in awaited alone; do
  sync-diag exec $agent -- sh -c 'echo broken >&2; kill -9 $$' || [ $? = 137 ]
done
sync-diag step fetch --job j -- false || [ $? = 1 ]
sync-diag sync failed --agent a --with absent --timeout 1s || true
sync-diag arrive open --agent a --with awaited --timeout 30d
sync-diag stats --changes >mails.txt || [ $? = 1 ]

date -u +%Y-%m-%dT%H:%M:%S.%NZ >time.txt
rm -rf store/bells state/sync-diag/*.lock
