# Source this from Bash. `in_background COMMAND...` starts a command with the lowest priority, so that it uses the processors
# while tests wait. `await_background` prints its output, and fails if it has failed.

in_background() {
    # Installs Maven before two commands ask for it at once.
    ./mvnw --version
    background_log=$(mktemp)
    # In a process group of its own, so that what it starts ends with it.
    set -m
    nice -n 19 "$@" </dev/null >"$background_log" 2>&1 &
    background_pid=$!
    set +m
    trap 'kill -- "-$background_pid" 2>/dev/null || true; rm -f "$background_log"' EXIT
}

await_background() {
    local status=0
    wait "$background_pid" || status=$?
    cat "$background_log"
    return "$status"
}
