package dev.kaptan.network.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

class ScriptConntrackTest {

    /**
     * Running a program in a container takes up to a second and delays the rules of all Services.
     */
    @Test
    void oneScriptDeletesTheFlowsOfManyEndpoints() throws Exception {
        var commands = new ArrayList<List<String>>();
        var host =
                new PrivilegedHostAccess() {
                    @Override
                    public String runNft(String script) {
                        return "";
                    }

                    @Override
                    public String output(List<String> command) {
                        commands.add(command);
                        return "";
                    }

                    @Override
                    public void setKernelFlag(Path file, boolean on) {}
                };
        new ScriptConntrack(host).deleteByMark(IntStream.range(0, 1_000).boxed().toList());
        assertThat(commands).hasSize(1);
        assertThat(commands.getFirst()).startsWith("perl", "-e").hasSize(3 + 1_000);
    }
}
