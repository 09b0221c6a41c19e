package dev.kaptan.network.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

class ScriptConntrackTest {

    /** A program in a container takes up to a second, and the rules of all Services wait for it. */
    @Test
    void oneProgramForgetsTheFlowsOfManyEndpoints() throws Exception {
        var commands = new ArrayList<List<String>>();
        var host =
                new HostAccess() {
                    @Override
                    public String changeRules(String script) {
                        return "";
                    }

                    @Override
                    public boolean run(List<String> command) {
                        return commands.add(command);
                    }

                    @Override
                    public void setSwitch(Path file, boolean on) {}
                };
        new ScriptConntrack(host).forget(IntStream.range(0, 1_000).boxed().toList());
        assertThat(commands).hasSize(1);
        assertThat(commands.getFirst()).startsWith("perl", "-e").hasSize(3 + 1_000);
    }
}
