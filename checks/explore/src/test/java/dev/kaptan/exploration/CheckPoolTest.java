package dev.kaptan.exploration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.exploration.property.FirstRun;
import dev.kaptan.exploration.property.Property;
import dev.kaptan.exploration.report.CheckResult;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

class CheckPoolTest {

    @Test
    void thePropertiesTakeTurnsSoThatALimitOfTimeSparesNone() {
        var checker =
                new SeededRuns(run -> run.put("Service", "a", "{}"))
                        .checker("survives-faults", "level-triggered");
        checker.firstRun();
        var ended = new ArrayList<Property>();
        var progress =
                new Progress() {
                    @Override
                    public void startsAgain(List<String> assumptions, List<String> leftOut) {}

                    @Override
                    public void firstRun(FirstRun run, int jobs) {}

                    @Override
                    public void checked(
                            CheckResult result, int remaining, @Nullable Duration estimate) {
                        ended.add(result.check().property());
                    }

                    @Override
                    public void finished(Property property, List<CheckResult> results) {}
                };

        assertThat(new CheckPool(checker, progress, 1, () -> false).run()).isTrue();

        var first = ended.getFirst();
        var other = ended.stream().filter(each -> each != first).findFirst().orElseThrow();
        assertThat(ended.indexOf(other)).as("%s", ended).isLessThan(ended.lastIndexOf(first));
    }
}
