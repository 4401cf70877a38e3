set -e
cd part
sync-diag step s -- sh ../model.sh plan
printf '%s\n' wind tides | sync-diag fanout s2 -- sh ../model.sh {}
