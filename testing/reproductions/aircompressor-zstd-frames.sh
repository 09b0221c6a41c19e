#!/usr/bin/env bash
# Image layers may be compressed with zstd (RFC 8878). aircompressor, the usual pure Java decoder, rejects two kinds of valid streams
# that the zstd command reads: those with a skippable frame, which pzstd and zstd:chunked layers have, and those whose window is
# above 8 MiB, as zstd --long=25 writes it. The first error calls the data malformed, although a decoder must skip such a frame.
# Kaptan drops skippable frames and rewrites frame headers (`ZstdFrames`).
#
# needs: a JDK 25, Maven, micromamba
set -euo pipefail
JAVA_HOME=$("$(dirname "$0")/../../tools/find-jdk")
export JAVA_HOME PATH=$JAVA_HOME/bin:$PATH
version=2.0.3

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
mvn -q -B -Dmaven.repo.local="$work/repository" -Dartifact="io.airlift:aircompressor:$version" -DoutputDirectory="$work" \
    org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy >maven.log 2>&1 || { cat maven.log; exit 1; }
micromamba create -y -q --override-channels -c conda-forge -p "$work/zstd" zstd=1.5.7 >/dev/null
PATH=$work/zstd/bin:$PATH

seq 100000 | zstd -q >plain.zst
{ printf '\x50\x2a\x4d\x18\x04\x00\x00\x00note'; cat plain.zst; } >skippable.zst
seq 100000 | zstd -q --long=25 >window.zst
for file in ./*.zst; do cmp <(zstd -qdc "$file") <(seq 100000); done

cat >Decode.java <<'JAVA'
void main(String[] files) {
    for (var file : files) {
        try (var in = new io.airlift.compress.zstd.ZstdInputStream(new FileInputStream(file))) {
            IO.println(file + ": " + in.readAllBytes().length + " bytes");
        } catch (IOException | RuntimeException e) {
            IO.println(file + ": " + e.getMessage().replaceAll(": offset=.*", ""));
        }
    }
}
JAVA
seen=$(java --sun-misc-unsafe-memory-access=allow -cp "aircompressor-$version.jar" Decode.java plain.zst skippable.zst window.zst)
echo "aircompressor $version"
echo "$seen"
[ "$seen" = "plain.zst: 588895 bytes
skippable.zst: Invalid magic prefix: 184d2a50
window.zst: Window size too large (not yet supported)" ]
