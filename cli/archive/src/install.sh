#!/bin/sh
# Installs a release of Kaptan, and then runs the kaptan command in the remaining arguments, if any.
set -eu

usage() {
    cat <<'END'
Usage: install.sh --from SOURCE [--sha256 HEX] [--prefix DIR] [COMMAND [ARGUMENT...]]

  --from SOURCE  The base URL of a release, a directory with its files, or one of its tar.gz archives
  --sha256 HEX   The archive's checksum. By default, it is read from SHA256SUMS beside the archive
  --prefix DIR   Installs DIR/bin/kaptan and DIR/lib/kaptan. The default is /usr/local, or ~/.local if you are not root
  COMMAND        A kaptan command to run afterwards, such as init, join or restart
END
}

fail() {
    printf 'install.sh: %s\n' "$*" >&2
    exit 1
}

# Copies a file of the release into the work directory.
fetch() {
    case $base in
        https://*) curl -fsSL --proto =https -o "$work/$1" "$base/$1" ;;
        http://*) curl -fsSL -o "$work/$1" "$base/$1" ;;
        *) cp "$base/$1" "$work/$1" ;;
    esac 2>"$work/error" || fail "cannot get $base/$1: $(cat "$work/error")"
}

# Prints the first archive in SHA256SUMS whose name has this suffix after the version.
listed() {
    sed 's/^[0-9a-f]* [ *]//' "$work/SHA256SUMS" | grep -E "^kaptan-[0-9]+\.[0-9]+\.[0-9]+(-[A-Za-z0-9.]+)?$1\.tar\.gz\$" | head -n 1
}

# Prefers the native executable to the archive that needs Java.
choose_archive() {
    system=$(uname -s | tr '[:upper:]' '[:lower:]')
    case $(uname -m) in
        x86_64 | amd64) processor='(amd64|x86_64)' ;;
        aarch64 | arm64) processor=aarch64 ;;
        *) processor=none ;;
    esac
    archive=$(listed "-$system-$processor")
    [ -n "$archive" ] || archive=$(listed '')
    [ -n "$archive" ] || fail "$base/SHA256SUMS lists no archive for $(uname -sm)"
}

download() {
    base=${source%/} archive=
    case $base in
        */*.tar.gz) archive=${base##*/} base=${base%/*} ;;
        *.tar.gz) archive=$base base=. ;;
    esac
    case $base in
        http://*) [ -n "$expected" ] || fail "plain HTTP does not protect the checksum: use HTTPS, or add --sha256" ;;
    esac
    [ -n "$archive" ] && [ -n "$expected" ] || fetch SHA256SUMS
    [ -n "$archive" ] || choose_archive
    if [ -z "$expected" ]; then
        expected=$(awk -v name="$archive" '$2 == name || $2 == "*" name { print $1; exit }' "$work/SHA256SUMS")
        [ -n "$expected" ] || fail "$base/SHA256SUMS has no checksum of $archive"
    fi
    fetch "$archive"
    if command -v sha256sum >/dev/null; then actual=$(sha256sum <"$work/$archive"); else actual=$(shasum -a 256 <"$work/$archive"); fi
    actual=${actual%% *}
    [ "$actual" = "$expected" ] || fail "$archive has the checksum $actual, not $expected: nothing was installed"
}

# Each archive gets its own directory, because a running cluster still reads the previous one.
install_archive() {
    mkdir -p "$prefix/bin" "$prefix/lib/kaptan" 2>/dev/null && [ -w "$prefix/bin" ] && [ -w "$prefix/lib/kaptan" ] ||
        fail "cannot write to $prefix: run this as root, or choose another --prefix"
    prefix=$(cd "$prefix" && pwd)
    home=$prefix/lib/kaptan/${archive%.tar.gz}-$(printf %.12s "$actual")
    if [ ! -d "$home" ]; then
        staged=$home.$$
        mkdir "$staged"
        tar -xzf "$work/$archive" -C "$staged" --strip-components=1 --no-same-owner --no-same-permissions
        "$staged/bin/kaptan" version >/dev/null </dev/null || fail "$archive does not run on this host: nothing was installed"
        sync
        mv "$staged" "$home"
    fi
    ln -s "$home/bin/kaptan" "$prefix/bin/kaptan.$$"
    mv -f "$prefix/bin/kaptan.$$" "$prefix/bin/kaptan"
    echo "Installed $archive as $prefix/bin/kaptan."
    case :$PATH: in *:"$prefix/bin":*) ;; *) echo "Add $prefix/bin to your PATH." ;; esac
}

clean_up() {
    rm -rf "$work" ${staged:+"$staged"}
}

main() {
    source='' expected='' staged='' prefix=/usr/local
    [ "$(id -u)" = 0 ] || prefix=$HOME/.local
    while [ $# -gt 0 ]; do
        case $1 in
            -h | --help) usage && exit ;;
            --from | --sha256 | --prefix) [ -n "${2:-}" ] || fail "$1 needs a value" ;;
            -*) fail "unknown option $1; see --help" ;;
            *) break ;;
        esac
        case $1 in
            --from) source=$2 ;;
            --sha256) expected=$(printf %s "$2" | tr A-F a-f) ;;
            --prefix) prefix=$2 ;;
        esac
        shift 2
    done
    [ -n "$source" ] || fail "--from is missing; see --help"
    # The word that the commands printed by kaptan init begin with.
    [ "${1:-}" != kaptan ] || shift

    work=$(mktemp -d)
    trap clean_up EXIT
    trap 'exit 1' HUP INT TERM
    mask=$(umask)
    umask 022
    download
    install_archive
    umask "$mask"
    clean_up
    [ $# = 0 ] || exec "$prefix/bin/kaptan" "$@"
}

# A script that was cut off during its download does nothing.
main "$@"
