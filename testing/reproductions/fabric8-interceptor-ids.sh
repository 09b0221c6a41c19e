#!/usr/bin/env bash
# fabric8's HTTP layer takes interceptors, and each request has an id "for the logical request" (HttpRequest.id).
# One that notes the start in `before` and looks it up by that id in `after` finds nothing: `before` gets the id of the request
# that its builder comes from, and building the final request makes a new one. `consumer` and `after` agree.
# So timers, traces and logs that join both ends by the id stay empty, silently. Note the start in `consumer`.
# Kaptan records the start time in `consumer`.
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

cat > Ids.java <<'JAVA'
import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.client.*;
import io.fabric8.kubernetes.client.http.*;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.*;

/** Notes the id of one request wherever an interceptor sees it. */
public class Ids {
    static final Map<String, UUID> SEEN = new LinkedHashMap<>();

    static class Noting implements Interceptor {
        @Override
        public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
            SEEN.put("before", request.id());
        }

        @Override
        public AsyncBody.Consumer<List<ByteBuffer>> consumer(
                AsyncBody.Consumer<List<ByteBuffer>> consumer, HttpRequest request) {
            SEEN.put("consumer", request.id());
            return consumer;
        }

        @Override
        public void after(HttpRequest request, HttpResponse<?> response, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
            SEEN.put("after", request.id());
        }
    }

    public static void main(String[] args) throws Exception {
        var server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 2);
            exchange.getResponseBody().write("{}".getBytes());
            exchange.close();
        });
        server.start();
        var url = "http://127.0.0.1:" + server.getAddress().getPort();
        var config = new ConfigBuilder(Config.empty()).withMasterUrl(url).build();
        try (var client = new KubernetesClientBuilder()
                .withConfig(config)
                .withHttpClientBuilderConsumer(http -> http.addOrReplaceInterceptor("ids", new Noting()))
                .build()) {
            client.raw("/version");
        }
        server.stop(0);
        System.out.println("fabric8 " + Version.clientVersion());
        System.out.println("Expected: one id for one request.");
        var names = new HashMap<UUID, String>();
        SEEN.forEach((where, id) ->
                System.out.println("  " + where + ": id " + names.computeIfAbsent(id, i -> "" + (char) ('A' + names.size()))));
        var asDescribed = SEEN.size() == 3
                && !SEEN.get("before").equals(SEEN.get("after"))
                && SEEN.get("consumer").equals(SEEN.get("after"));
        System.out.println(asDescribed ? "fabric8 behaves as described." : "CHANGED: fabric8 does not behave as described.");
        System.exit(asDescribed ? 0 : 1);
    }
}
JAVA
java -cp 'lib/*' Ids.java
