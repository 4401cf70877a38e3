#!/bin/sh
#
# Records the digest cache of "fanout --files" for ReleasedDigestsTest. Run it on Linux, in an empty
# directory, with sync-diag on the PATH.
#
# A copy of a file has another inode and change time, so files.csv keeps those instead of the files.

set -eu
mkdir work
for lines in 20000 30000 40000; do
  file=work/$lines.txt
  seq "$lines" >"$file"
  touch -m -d "@1700000000.$lines" "$file"
  echo "$(stat -c %d,%i,%s,%.9Y,%.9Z "$file"),$(sha256sum "$file" | cut -c 1-64)"
done >files.csv

XDG_CACHE_HOME="$PWD/work" sync-diag --store work/store fanout count --job j --files work/*.txt -- wc -l
gzip -9 <work/agent-sync/digests >digests.gz
rm -r work
