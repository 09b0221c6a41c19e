package dev.kaptan.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.standalone.process.ClusterReadiness.NodeReport;
import dev.kaptan.standalone.supervisor.RestartHistory;

import org.junit.jupiter.api.Test;

import java.util.List;

class StatusReportTest {

    @Test
    void warnsOfANodeWithoutRules() {
        var status =
                new StatusReport(
                        "",
                        "ok",
                        List.of(new NodeReport("a", true, "", false, "no nft", "", "")),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        "",
                        new RestartHistory(0, "", ""));
        assertThat(status.table()).contains("warning a: no nft");
    }
}
