#!/usr/bin/env bash
# A JDK 25 records in its AOT cache which methods it compiled (JEP 515). Builds and training runs are often told to use the quick compiler alone
# (-XX:TieredStopAtLevel=1). One expects that flag to hold for that run, and the profiles to be a head start for later ones: by the JEP,
# a JVM goes on profiling and optimizing whatever its cache says.
# But a later JVM without the flag compiles those methods to level 1 too, which counts no calls. They never reach C2, however busy they are.
# Nothing warns of it. Train with -XX:TieredStopAtLevel=2, or start with the diagnostic flag -XX:-AOTReplayTraining.
# Kaptan trains at tier 2.
#
# needs: micromamba
set -euo pipefail
version=25.0.2

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
micromamba create -y -q --no-deps --override-channels -c conda-forge -p "$work/jdk" "openjdk=$version" libzlib >/dev/null
PATH=$work/jdk/bin:$PATH

cat > Busy.java <<'JAVA'
public class Busy {
    static int digits(long number) {
        int sum = 0;
        for (long rest = number; rest > 0; rest /= 10) sum += (int) (rest % 10);
        return sum;
    }

    public static void main(String[] arguments) {
        long end = System.nanoTime() + 3_000_000_000L, sum = 0;
        for (long i = 0; System.nanoTime() < end; i++) sum += digits(i);
        System.out.println(sum > 0);
    }
}
JAVA
javac Busy.java
jar cf busy.jar Busy.class

highest() { # the highest level that the busy method reaches in a JVM that may use all of them
    java "$@" -XX:+PrintCompilation -cp busy.jar Busy | sed -nE 's/.* ([1-4]) +Busy::digits.*/\1/p' | sort | tail -n 1
}
for level in 1 2; do
    java -XX:TieredStopAtLevel=$level -XX:AOTCacheOutput=$level.aot -cp busy.jar Busy >train.log 2>&1 || { cat train.log; exit 1; }
done
seen="without a cache: $(highest); trained at level 1: $(highest -XX:AOTCache=1.aot); at level 2: $(highest -XX:AOTCache=2.aot)"
seen+="; at level 1 without replay: $(highest -XX:AOTCache=1.aot -XX:+UnlockDiagnosticVMOptions -XX:-AOTReplayTraining)"

echo "OpenJDK $version, the highest level of a method that is called for three seconds"
echo "expected: 4 in every run"
echo "seen:     $seen"
[ "$seen" = "without a cache: 4; trained at level 1: 1; at level 2: 4; at level 1 without replay: 4" ]
