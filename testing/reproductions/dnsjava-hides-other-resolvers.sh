#!/usr/bin/env bash
# dnsjava's jar registers an InetAddressResolverProvider (JEP 418), which does nothing unless org.dnsjava.spi.enable is set.
# But the JDK loads only the first provider on the class path. So a program that has a resolver of its own, and uses dnsjava
# only to parse messages, silently gets the JDK's built-in resolver if dnsjava's jar comes earlier. Put your own jar first.
# Kaptan puts its own jar first.
#
# needs: a JDK 25, Maven
set -euo pipefail
JAVA_HOME=$("$(dirname "$0")/../../tools/find-jdk")
export JAVA_HOME PATH=$JAVA_HOME/bin:$PATH
version=3.7.1

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

cat > pom.xml <<XML
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>findings</groupId><artifactId>dnsjava</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>dnsjava</groupId><artifactId>dnsjava</artifactId><version>$version</version></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><version>2.0.17</version></dependency>
  </dependencies>
</project>
XML
mvn -q -B -Dmaven.repo.local="$work/repository" -DoutputDirectory="$work/lib" \
    org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies > maven.log 2>&1 || { cat maven.log; exit 1; }

cat > OwnResolver.java <<'JAVA'
import java.net.*;
import java.net.spi.*;
import java.util.stream.Stream;

/** Resolves every name to 192.0.2.7. */
public class OwnResolver extends InetAddressResolverProvider implements InetAddressResolver {

    public static void main(String[] args) throws UnknownHostException {
        System.out.println(InetAddress.getByName("localhost").getHostAddress());
    }

    public String name() {
        return "own";
    }

    public InetAddressResolver get(Configuration configuration) {
        return this;
    }

    public Stream<InetAddress> lookupByName(String host, LookupPolicy policy) {
        return Stream.of(InetAddress.ofLiteral("192.0.2.7"));
    }

    public String lookupByAddress(byte[] address) throws UnknownHostException {
        throw new UnknownHostException();
    }
}
JAVA
javac -d own OwnResolver.java
mkdir -p own/META-INF/services
echo OwnResolver > own/META-INF/services/java.net.spi.InetAddressResolverProvider

first=$(java -cp 'own:lib/*' OwnResolver)
last=$(java -cp 'lib/*:own' OwnResolver)
echo "dnsjava $version, $(java --version | sed -n 1p)"
echo "Expected: 192.0.2.7 each time, because dnsjava's resolver is not enabled."
echo "  own resolver before dnsjava: $first"
echo "  own resolver after dnsjava:  $last"
if [ "$first" = 192.0.2.7 ] && [ "$last" != 192.0.2.7 ]; then
    echo "dnsjava behaves as described."
else
    echo "CHANGED: dnsjava does not behave as described."
    exit 1
fi
