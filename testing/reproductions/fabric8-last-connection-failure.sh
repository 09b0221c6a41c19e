#!/usr/bin/env bash
# fabric8's Javadoc promises that an interceptor's `afterConnectionFailure` hears of every attempt to connect that fails.
# It hears of all but the last one: the call stands in the code that decides about a retry, which is skipped when no retry is left.
# A client whose retries are off, as in a controller with a back-off of its own, never calls it. Meters that count such failures stay at zero.
# In Kaptan, informers record failures; `rest_client_requests_total` omits them.
#
# needs: a JDK 25, Maven
set -euo pipefail
JAVA_HOME=$("$(dirname "$0")/../../tools/find-jdk")
export JAVA_HOME PATH=$JAVA_HOME/bin:$PATH
version=8.0.0

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

cat > pom.xml <<XML
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>findings</groupId><artifactId>fabric8</artifactId><version>1</version>
  <dependencies>
    <dependency>
      <groupId>io.fabric8</groupId><artifactId>kubernetes-client</artifactId><version>$version</version>
      <exclusions><exclusion><groupId>io.fabric8</groupId><artifactId>kubernetes-httpclient-vertx-5</artifactId></exclusion></exclusions>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId><artifactId>kubernetes-httpclient-jdk</artifactId><version>$version</version>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><version>2.0.17</version>
    </dependency>
  </dependencies>
</project>
XML
mvn -q -B -Dmaven.repo.local="$work/repository" -DoutputDirectory="$work/lib" \
    org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies > maven.log 2>&1 || { cat maven.log; exit 1; }

cat > Failures.java <<'JAVA'
import io.fabric8.kubernetes.client.*;
import io.fabric8.kubernetes.client.http.*;
import java.net.*;
import java.util.concurrent.atomic.AtomicInteger;

/** Asks a port of loopback at which nobody listens. */
public class Failures {
    static String attemptsAndFailures(int port, int retries) {
        var attempts = new AtomicInteger();
        var failures = new AtomicInteger();
        var counting = new Interceptor() {
            @Override
            public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
                attempts.incrementAndGet();
            }

            @Override
            public void afterConnectionFailure(HttpRequest request, Throwable failure) {
                failures.incrementAndGet();
            }
        };
        var config = new ConfigBuilder(Config.empty())
                .withMasterUrl("http://127.0.0.1:" + port)
                .withRequestRetryBackoffLimit(retries)
                .build();
        try (var client = new KubernetesClientBuilder()
                .withConfig(config)
                .withHttpClientBuilderConsumer(http -> http.addOrReplaceInterceptor("counting", counting))
                .build()) {
            client.namespaces().list();
            return "an answer";
        } catch (KubernetesClientException refused) {
            return attempts + " failed, " + failures + " told";
        }
    }

    public static void main(String[] args) throws Exception {
        int port;
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = socket.getLocalPort();
        }
        var without = attemptsAndFailures(port, 0);
        var withTwo = attemptsAndFailures(port, 2);
        System.out.println("fabric8 " + Version.clientVersion());
        System.out.println("Expected: the interceptor is told of every attempt that failed.");
        System.out.println("  without retries:  " + without);
        System.out.println("  with two retries: " + withTwo);
        var asDescribed = without.equals("1 failed, 0 told") && withTwo.equals("3 failed, 2 told");
        System.out.println(asDescribed ? "fabric8 behaves as described." : "CHANGED: fabric8 does not behave as described.");
        System.exit(asDescribed ? 0 : 1);
    }
}
JAVA
java -cp 'lib/*' Failures.java
