package dev.kaptan.cel.device;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.model.quantity.Quantity;
import dev.kaptan.cel.device.DeviceSelector.DeviceSelectorException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

class DeviceSelectorTest {

    private static final CelDeviceVariable DEVICE =
            new CelDeviceVariable("dra.example.com", false)
                    .attribute("model", "fish")
                    .attribute("cores", 4L)
                    .attribute("fast", true)
                    .attribute("sets", List.of("a", "b"))
                    .attribute("other.example.com/name", "n")
                    .version("firmware", "1.10.0")
                    .capacity("memory", Quantity.parse("16Gi"));

    @ParameterizedTest
    @ValueSource(
            strings = {
                "true",
                "device.driver == 'dra.example.com'",
                "device.attributes['dra.example.com'].fast",
                "device.attributes['dra.example.com']['cores'] > 3",
                "device.attributes['dra.example.com'].model == 'fish'",
                "device.attributes['other.example.com'].name == 'n'",
                "'other.example.com' in device.attributes",
                "!('no.example.com' in device.attributes)",
                "!('x' in device.attributes['no.example.com'])",
                "!has(device.attributes['no.example.com'].x)",
                "device.attributes['dra.example.com'].?none.orValue(true)",
                "device.attributes['dra.example.com'].firmware.isGreaterThan(semver('1.9.0'))",
                "device.capacity['dra.example.com'].memory.compareTo(quantity('10Gi')) >= 0",
                "cel.bind(dra, device.attributes['dra.example.com'], dra.fast && dra.cores == 4)",
                "device.attributes['dra.example.com'].sets.exists(s, s == 'b')",
                "!device.allowMultipleAllocations"
            })
    void selectsMatchingDevices(String expression) {
        assertThat(DeviceSelector.compile(expression).selects(DEVICE, cost -> {})).isTrue();
    }

    @Test
    void reportsErrorsWithUpstreamsMessages() {
        assertThatThrownBy(() -> DeviceSelector.compile("1"))
                .isInstanceOf(DeviceSelectorException.class)
                .hasMessage("must evaluate to bool or the unknown type, not int");
        assertThatThrownBy(() -> DeviceSelector.compile("?!")).hasMessageContaining("Syntax error");
        var missing = DeviceSelector.compile("device.attributes['no.example.com'].x > 0");
        assertThatThrownBy(() -> missing.selects(DEVICE, cost -> {}))
                .hasMessage(
                        "no such key: x. consider using CEL optional chaining (.? followed by"
                            + " orValue()) or guarding the check with has() for optional fields");
        var text = DeviceSelector.compile("device.attributes['dra.example.com'].model");
        assertThatThrownBy(() -> text.selects(DEVICE, cost -> {}))
                .hasMessage("CEL result of type string could not be converted to bool");
    }

    @Test
    void detectsExpressionsAboveTheCostLimit() {
        assertThat(DeviceSelector.compile("device.driver == 'a'").exceedsCostLimit()).isFalse();
        var loop = "device.attributes.all(a, %s)";
        var nested = loop.formatted(loop.formatted(loop.formatted(loop.formatted("a != ''"))));
        assertThat(DeviceSelector.compile(nested).exceedsCostLimit()).isTrue();
    }
}
