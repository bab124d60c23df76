#!/bin/sh
# Runs one server and stops it when the process that started this script has ended, for whatever reason.
#
#   guard.sh <pid file> <program> <arguments…>
#
# Standard input is a pipe whose other end only the starting process holds. End of file means that this process has
# ended. The server's process id is written to the pid file, then to descriptor 3. The script itself starts the
# server, so the server never runs without a guard.

grace_seconds=30

pid_file=$1
shift

# Move the pipe to descriptor 4, because background jobs do not inherit standard input. The server gets neither 3 nor 4.
exec 4<&0 </dev/null
"$@" 3>&- 4<&- &
server=$!
echo "$server" >"$pid_file"
echo "$server" >&3
exec 3>&-

# The watcher blocks in `read` until the pipe is closed, and then stops the server. CONT lets a suspended server handle
# TERM. `kill -0` only tests whether the server still runs.
(
  read -r _ <&4
  kill -TERM "$server"
  kill -CONT "$server"
  waited=0
  while kill -0 "$server"; do
    [ "$waited" -ge "$grace_seconds" ] && kill -KILL "$server"
    sleep 1
    waited=$((waited + 1))
  done
) 2>/dev/null &
watcher=$!
exec 4<&-

wait "$server"
code=$?
kill "$watcher" 2>/dev/null
# Keep the pid file if the guard of the next server has already written its own id there.
[ "$(cat "$pid_file" 2>/dev/null)" = "$server" ] && rm -f "$pid_file"
exit "$code"
