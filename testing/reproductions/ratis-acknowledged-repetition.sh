#!/usr/bin/env bash
# A follower of Ratis that is still writing a request takes another one that begins at the same index for a repetition.
# It answers SUCCESS with the last index of the second request, and writes nothing of it, also where that one has more entries.
# With raft.server.log.append-entries.compose.enabled=false it writes them.
# Live with it by that setting, or by handing a request over only when the earlier ones that it does not continue are answered.
# Kaptan delays the request until the earlier one completes.
#
# needs: a JDK 25, Maven
set -euo pipefail
JAVA_HOME=$("$(dirname "$0")/../../tools/find-jdk")
export JAVA_HOME PATH=$JAVA_HOME/bin:$PATH
version=3.3.0

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

cat > pom.xml <<XML
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>findings</groupId><artifactId>ratis</artifactId><version>1</version>
  <dependencies>
    <dependency>
      <groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId><version>$version</version>
    </dependency>
    <dependency>
      <groupId>org.apache.ratis</groupId><artifactId>ratis-grpc</artifactId><version>$version</version>
    </dependency>
    <dependency>
      <groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-default</artifactId><version>$version</version>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><version>2.0.17</version>
    </dependency>
  </dependencies>
</project>
XML
mvn -q -B -Dmaven.repo.local="$work/repository" -DoutputDirectory="$work/lib" \
    org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies > maven.log 2>&1 || { cat maven.log; exit 1; }

cat > Follower.java <<'JAVA'
import java.io.File;
import java.util.List;
import java.util.concurrent.*;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.proto.RaftProtos.*;
import org.apache.ratis.protocol.*;
import org.apache.ratis.server.*;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.TimeDuration;

/** Plays the leader of one follower, whose state machine ends its writes when it is told to. */
public class Follower {

    private static final RaftPeer SELF = RaftPeer.newBuilder().setId("follower").build();
    private static final RaftPeer LEADER = RaftPeer.newBuilder().setId("leader").build();

    record Seen(String result, long acknowledged, long lastInLog) {}

    public static void main(String[] args) throws Exception {
        System.out.println("Ratis " + RaftServer.class.getPackage().getImplementationVersion());
        System.out.println("Expected: a follower has the entries that it acknowledges.");
        var byDefault = entryZeroAndThenZeroToTwo(true);
        System.out.println("  by default: " + byDefault);
        var switchedOff = entryZeroAndThenZeroToTwo(false);
        System.out.println("  without append-entries.compose: " + switchedOff);
        var same = byDefault.equals(new Seen("SUCCESS", 2, 0)) && switchedOff.equals(new Seen("SUCCESS", 2, 2));
        System.out.println(same ? "Ratis behaves as described." : "CHANGED: Ratis does not behave as described.");
        System.exit(same ? 0 : 1);
    }

    private static Seen entryZeroAndThenZeroToTwo(boolean compose) throws Exception {
        var group = RaftGroup.valueOf(RaftGroupId.randomId(), SELF, LEADER);
        var properties = new RaftProperties();
        RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, compose);
        RaftServerConfigKeys.setStorageDir(properties, List.of(new File("compose-" + compose)));
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, TimeDuration.ONE_DAY);
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, TimeDuration.ONE_DAY.multiply(2));
        GrpcConfigKeys.Server.setHost(properties, "127.0.0.1");
        var written = new CompletableFuture<Void>();
        var machine = new BaseStateMachine() {
            @Override
            public CompletableFuture<?> write(LogEntryProto entry) {
                return written;
            }
        };
        try (var server = RaftServer.newBuilder()
                .setServerId(SELF.getId()).setGroup(group).setProperties(properties).setStateMachine(machine).build()) {
            server.start();
            var first = server.appendEntriesAsync(request(group, 1));
            var second = server.appendEntriesAsync(request(group, 3));
            written.complete(null);
            first.get(1, TimeUnit.MINUTES);
            var reply = second.get(1, TimeUnit.MINUTES);
            var log = server.getDivision(group.getGroupId()).getRaftLog();
            return new Seen(reply.getResult().name(), reply.getMatchIndex(), log.getNextIndex() - 1);
        }
    }

    private static AppendEntriesRequestProto request(RaftGroup group, int entries) {
        var request = AppendEntriesRequestProto.newBuilder()
                .setLeaderTerm(1)
                .setLeaderCommit(-1)
                .setServerRequest(RaftRpcRequestProto.newBuilder()
                        .setRequestorId(LEADER.getId().toByteString())
                        .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(group.getGroupId().toByteString())));
        for (int index = 0; index < entries; index++) {
            var content = StateMachineLogEntryProto.newBuilder()
                    .setClientId(group.getGroupId().toByteString())
                    .setCallId(index)
                    .setStateMachineEntry(StateMachineEntryProto.newBuilder().setStateMachineData(ByteString.copyFromUtf8("value")));
            request.addEntries(LogEntryProto.newBuilder().setTerm(1).setIndex(index).setStateMachineLogEntry(content));
        }
        return request.build();
    }
}
JAVA
java -Djava.util.logging.config.file=/dev/null --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
    -cp 'lib/*' Follower.java
