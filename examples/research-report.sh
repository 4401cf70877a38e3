#!/bin/sh
#
# The program ResearchReport as a shell script. Whatever goes wrong, fix it and run the script
# again with the same job ID.
#   research-report.sh JOB QUESTION
# The commands plan, research and summarize stand in for a model, and have to be on the PATH.
# PLAN_SECONDS, RESEARCH_SECONDS and SUMMARY_SECONDS set the timeouts.

set -eu

if [ $# -ne 2 ]; then
  echo "Usage: research-report.sh JOB QUESTION" >&2
  exit 2
fi
export AGENT_SYNC_JOB="$1"
question=$2
work=$(mktemp -d)
trap 'rm -r "$work"' EXIT

sync-diag resume
sync-diag step plan --timeout "${PLAN_SECONDS:-120}s" -- plan "$question" >"$work/topics"
sync-diag fanout findings --at-least 2 --timeout "${RESEARCH_SECONDS:-600}s" \
  -- research {} <"$work/topics" >"$work/findings"
sync-diag step summary --stdin --timeout "${SUMMARY_SECONDS:-120}s" \
  -- summarize "$question" <"$work/findings"
