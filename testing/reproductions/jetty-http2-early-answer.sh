#!/usr/bin/env bash
# A server may answer an HTTP/2 request before all of its body has come. If it then wants no more of it,
# it resets the stream with NO_ERROR, and the client keeps the answer (RFC 9113, 8.1).
# Jetty resets the stream with CANCEL instead. Java's own HttpClient then throws away the answer and reports an error.
# So a refusal with a short body on its way, say a 404, is now and then an IOException. Over HTTP/1.1 it never is.
# Live with it by reading short bodies before refusing.
# Kaptan reads the rest of the body after the response.
#
# needs: a JDK 25, Maven
set -euo pipefail
JAVA_HOME=$("$(dirname "$0")/../../tools/find-jdk")
export JAVA_HOME PATH=$JAVA_HOME/bin:$PATH
version=12.1.14

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

cat > pom.xml <<XML
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>findings</groupId><artifactId>jetty</artifactId><version>1</version>
  <dependencies>
    <dependency>
      <groupId>org.eclipse.jetty.http2</groupId><artifactId>jetty-http2-server</artifactId><version>$version</version>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><version>2.0.17</version>
    </dependency>
  </dependencies>
</project>
XML
mvn -q -B -Dmaven.repo.local="$work/repository" -DoutputDirectory="$work/lib" \
    org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies > maven.log 2>&1 || { cat maven.log; exit 1; }

cat > EarlyAnswer.java <<'JAVA'
import java.io.IOException;
import java.net.URI;
import java.net.http.*;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.concurrent.*;
import org.eclipse.jetty.http2.server.HTTP2CServerConnectionFactory;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.*;
import org.eclipse.jetty.util.*;

/** Sends requests whose body comes a moment later, to a server that refuses them. */
public class EarlyAnswer {

    public static void main(String[] args) throws Exception {
        System.out.println("Jetty " + Jetty.VERSION + ", Java " + Runtime.version());
        var server = new Server();
        var http1 = new HttpConfiguration();
        var connector = new ServerConnector(
                server, new HttpConnectionFactory(http1), new HTTP2CServerConnectionFactory(http1));
        connector.setHost("127.0.0.1");
        server.addConnector(connector);
        server.setHandler(new Handler.Abstract() {
            @Override
            public boolean handle(Request request, Response response, Callback callback) throws Exception {
                if (request.getHttpURI().getPath().equals("/read-first")) {
                    Content.Source.consumeAll(request);
                }
                response.setStatus(404);
                Content.Sink.write(response, true, "not here", callback);
                return true;
            }
        });
        server.start();
        var base = URI.create("http://127.0.0.1:" + connector.getLocalPort());

        var first = send(base, HttpClient.Version.HTTP_1_1, "/");
        var second = send(base, HttpClient.Version.HTTP_2, "/");
        var remedied = send(base, HttpClient.Version.HTTP_2, "/read-first");
        server.stop();

        System.out.println("Expected: 404 each time.");
        System.out.println("  HTTP/1.1:                        " + first);
        System.out.println("  HTTP/2:                          " + second);
        System.out.println("  HTTP/2, the body is read first:  " + remedied);
        var same = first.equals("404") && second.contains("RST_STREAM") && remedied.equals("404");
        System.out.println(same ? "Jetty behaves as described." : "CHANGED: Jetty does not behave as described.");
        System.exit(same ? 0 : 1);
    }

    private static String send(URI base, HttpClient.Version version, String path) throws Exception {
        try (var client = HttpClient.newBuilder().version(version).build()) {
            // The first request changes the connection to HTTP/2.
            client.send(HttpRequest.newBuilder(base).build(), HttpResponse.BodyHandlers.ofString());
            var late = CompletableFuture.delayedExecutor(500, TimeUnit.MILLISECONDS);
            var body = BodyPublishers.fromPublisher(
                    subscriber -> late.execute(() -> BodyPublishers.ofString("{}").subscribe(subscriber)), 2);
            var request = HttpRequest.newBuilder(base.resolve(path)).POST(body).build();
            return String.valueOf(client.send(request, HttpResponse.BodyHandlers.ofString()).statusCode());
        } catch (IOException e) {
            return e.getMessage();
        }
    }
}
JAVA
java -cp 'lib/*' EarlyAnswer.java
