#!/usr/bin/env bash
# The fabric8 client 8 uses Jackson 3, whose buffers are by default in one pool for all threads.
# Its KubernetesSerialization asks for Jackson 2's defaults, and so gets buffers for each thread again.
# A controller with a virtual thread for each object then keeps several kilobytes alive in every thread that has sent a request.
# Live with it by giving KubernetesSerialization a mapper whose JsonFactory has JsonRecyclerPools.defaultPool().
# Kaptan gives its mapper one pool for all threads.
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
      <groupId>io.fabric8</groupId><artifactId>kubernetes-client-api</artifactId><version>$version</version>
    </dependency>
  </dependencies>
</project>
XML
mvn -q -B -Dmaven.repo.local="$work/repository" -DoutputDirectory="$work/lib" \
    org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies > maven.log 2>&1 || { cat maven.log; exit 1; }

cat > Buffers.java <<'JAVA'
import io.fabric8.kubernetes.api.model.*;
import io.fabric8.kubernetes.client.Version;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.concurrent.*;
import tools.jackson.databind.json.JsonMapper;

/** Prints the heap that a parked virtual thread keeps after it has written and read one Pod. */
public class Buffers {

    private static final int THREADS = 2000;

    public static void main(String[] args) throws Exception {
        System.out.println("fabric8 kubernetes-client " + Version.clientVersion());
        long standard = bytesPerThread(new KubernetesSerialization());
        long pooled = bytesPerThread(new KubernetesSerialization(new JsonMapper(), true));
        System.out.println("  default serialization:       " + standard + " bytes per thread");
        System.out.println("  with Jackson 3's own mapper: " + pooled + " bytes per thread");
        boolean same = standard - pooled > 8000;
        System.out.println(same ? "fabric8 behaves as described." : "CHANGED: fabric8 does not behave as described.");
        System.exit(same ? 0 : 1);
    }

    private static long bytesPerThread(KubernetesSerialization json) throws Exception {
        var pod = new PodBuilder().withNewMetadata().withName("web").endMetadata().build();
        json.unmarshal(json.asJson(pod), Pod.class);
        var done = new CountDownLatch(THREADS);
        var end = new Semaphore(0);
        long before = liveBytes();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < THREADS; i++) {
                threads.execute(() -> {
                    json.unmarshal(json.asJson(pod), Pod.class);
                    done.countDown();
                    end.acquireUninterruptibly();
                });
            }
            done.await();
            long after = liveBytes();
            end.release(THREADS);
            return (after - before) / THREADS;
        }
    }

    private static long liveBytes() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
JAVA
java -XX:+UseSerialGC -XX:MarkSweepDeadRatio=0 -cp 'lib/*' Buffers.java
