package dev.kaptan.standalone.run.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.standalone.run.status.ClusterReadiness.NodeReport;
import dev.kaptan.standalone.supervisor.RestartHistory;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.IntStream;

class StatusReportTest {

    private static String table(List<NodeReport> nodes) {
        return new StatusReport(
                        "",
                        "ok",
                        nodes,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        "",
                        new RestartHistory(0, "", ""))
                .table();
    }

    @Test
    void warnsOfANodeWithoutRules() {
        assertThat(table(List.of(new NodeReport("a", true, "", false, "no nft", "", ""))))
                .contains("warning a: no nft");
    }

    @Test
    void countsTheNodesOfALargeClusterAndNamesSomeThatAreNotReady() {
        var nodes =
                IntStream.range(0, 5000)
                        .mapToObj(i -> new NodeReport("n" + i, i < 4000, "lost", false, "", "", ""))
                        .toList();

        assertThat(table(nodes))
                .contains("4000 of 5000 nodes ready", "n4000 NotReady: lost", "980 more")
                .hasLineCount(23);
    }
}
