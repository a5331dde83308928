# Assertions for the scripts that follow a page of the manual.

fail() {
    echo "${0##*/}: $1" >&2
    exit 1
}

# await FILE TEXT [COMMAND...]: waits until the file has the text, and repeats the command meanwhile.
await() {
    local deadline=$((SECONDS + 180))
    until grep -sqF -- "$2" "$1"; do
        [ "$SECONDS" -lt "$deadline" ] || fail "no '$2' in $1: $(cat "$1")"
        "${@:3}"
        sleep 0.2
    done
}

# use_repository URL: lets the project in this folder find Pando there.
use_repository() {
    local element="<repositories><repository><id>pando</id><url>$1</url></repository></repositories>"
    sed -i "s|<dependencyManagement>|$element&|" pom.xml
}
