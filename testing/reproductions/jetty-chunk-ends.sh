#!/usr/bin/env bash
# A server that streams events flushes each of them, and expects that clients see it at once.
# With Jetty and Python's urllib3 a client sees an event only when the next one is sent.
# Over HTTP/1.1 each event is a chunk, which ends with a line end. Jetty sends that line end in front of the next chunk,
# and urllib3 hands a chunk on when it has read its end. requests and the official Kubernetes client stand on urllib3.
# Live with it by a subclass of Jetty's HttpGenerator that sends the line end by itself once a chunk is written.
# Kaptan terminates each chunk itself.
#
# needs: a JDK 25, Maven, Python 3.10 or newer with venv
set -euo pipefail
JAVA_HOME=$("$(dirname "$0")/../../tools/find-jdk")
export JAVA_HOME PATH=$JAVA_HOME/bin:$PATH
jetty=12.1.14 urllib3=2.8.0

work=$(mktemp -d)
server=
trap '[ -z "$server" ] || kill "$server"; rm -rf "$work"' EXIT
cd "$work"

cat > pom.xml <<XML
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>findings</groupId><artifactId>jetty</artifactId><version>1</version>
  <dependencies>
    <dependency>
      <groupId>org.eclipse.jetty</groupId><artifactId>jetty-server</artifactId><version>$jetty</version>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><version>2.0.17</version>
    </dependency>
  </dependencies>
</project>
XML
mvn -q -B -Dmaven.repo.local="$work/repository" -DoutputDirectory="$work/lib" \
    org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies > maven.log 2>&1 || { cat maven.log; exit 1; }
python3 -m venv python
python/bin/pip install "urllib3==$urllib3" > pip.log 2>&1 || { cat pip.log; exit 1; }

cat > Events.java <<'JAVA'
import java.nio.charset.StandardCharsets;
import java.nio.file.*;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.*;
import org.eclipse.jetty.util.Callback;

/** Sends three events, two seconds apart. */
public class Events {

    public static void main(String[] args) throws Exception {
        var server = new Server();
        var connector = new ServerConnector(server);
        connector.setHost("127.0.0.1");
        server.addConnector(connector);
        server.setHandler(new Handler.Abstract() {
            @Override
            public boolean handle(Request request, Response response, Callback callback) throws Exception {
                try (var events = Content.Sink.asOutputStream(response)) {
                    for (int i = 1; i <= 3; i++) {
                        events.write(("event " + i + "\n").getBytes(StandardCharsets.US_ASCII));
                        events.flush();
                        Thread.sleep(2000);
                    }
                }
                callback.succeeded();
                return true;
            }
        });
        server.start();
        Files.writeString(Path.of("port.new"), String.valueOf(connector.getLocalPort()));
        Files.move(Path.of("port.new"), Path.of("port"));
    }
}
JAVA
cat > client.py <<'PYTHON'
import sys, time, urllib3

answer = urllib3.PoolManager().request("GET", "http://127.0.0.1:%s/" % open("port").read(), preload_content=False)
begin, seen = time.monotonic(), []
for event in answer.stream():
    seen.append(time.monotonic() - begin)
    print("  %s after %.1f s" % (event.decode().strip(), seen[-1]))
late = len(seen) == 3 and all(1 < after - 2 * i < 3 for i, after in enumerate(seen))
print("Jetty and urllib3 behave as described." if late else "CHANGED: they do not behave as described.")
sys.exit(not late)
PYTHON
javac -cp 'lib/*' Events.java
java -cp "lib/*:." Events &
server=$!
for _ in $(seq 300); do [ -e port ] || sleep 0.1; done
echo "Jetty $jetty, urllib3 $urllib3, $(python3 --version)"
echo "Expected: events after 0, 2 and 4 seconds, when they are flushed. Seen:"
python/bin/python client.py
