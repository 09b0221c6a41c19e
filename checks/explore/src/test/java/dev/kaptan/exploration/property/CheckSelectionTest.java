package dev.kaptan.exploration.property;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.Set;

class CheckSelectionTest {

    @ParameterizedTest
    @EnumSource
    void everyPropertyCanBeSelectedForReplay(Property property) {
        assertThat(new CheckSelection(Set.of(), property.id(), 1, 0, null).properties())
                .contains(property, Property.DETERMINISTIC, Property.PERMISSIONS);
    }
}
