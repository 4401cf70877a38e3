#!/bin/sh
#
# A batch that writes a tree of files, and that ReleasedOutfilesTest runs again. Run it with
# sync-diag on the PATH and AGENT_SYNC_STORE set. Each call of the model adds a line to "calls".
# With the argument "fill", in an empty directory, it first creates the inputs in "tree/pages".
#
# The recorded workers are named after their command lines, including the text of $model.

set -eu
export BY=today
if [ "${1:-}" = fill ]; then
  BY='the release'
  mkdir -p tree/pages/guide
  echo 'Grüße €' >tree/pages/index.md
  echo 'First steps' >'tree/pages/guide/first steps.md'
  : >tree/pages/guide/empty.md
fi

model='echo "$0" >>../calls; cat; echo "translated by $BY"'

cd tree
sync-diag fanout de --job pages --stdin --outfile 'de/{}' \
  --files pages/index.md 'pages/guide/first steps.md' pages/guide/empty.md -- sh -c "$model" {}
