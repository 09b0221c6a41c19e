package dev.kaptan.api.model.builtin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.release.KubernetesRelease;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Arrays;
import java.util.List;

class BetaKindTest {

    /** The numbers are those of upstream's generated.proto. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    Device           | 1=name 2=basic
                    DeviceRequest    | 1=name 2=deviceClassName 3=selectors 4=allocationMode 5=count \
                    6=adminAccess 7=firstAvailable 8=tolerations 9=capacity 10=derivedAttributes
                    DeviceSubRequest | 1=name 2=deviceClassName 3=selectors 4=allocationMode 5=count \
                    7=tolerations 8=capacity 9=derivedAttributes
                    BasicDevice      | 1=attributes 2=capacity 3=consumesCounters 4=nodeName \
                    5=nodeSelector 6=allNodes 7=taints 8=bindsToNode 9=bindingConditions \
                    10=bindingFailureConditions 11=allowMultipleAllocations \
                    12=nodeAllocatableResourceMappings 14=nodeAllocatableResources
                    """)
    void resourceV1beta1HasItsOwnFieldNumbers(String type, String fields) {
        var message = OpenApiDefinitions.message("k8s.io.api.resource.v1beta1." + type);
        var definition =
                OpenApiDefinitions.openApi(
                        KubernetesRelease.DEFAULT, "io.k8s.api.resource.v1beta1." + type);

        assertThat(
                        message.propertyStream()
                                .map(field ->
                                        field.getKey()
                                                + "="
                                                + field.getValue().path("name").asString()))
                .containsExactlyInAnyOrder(fields.split(" "));
        assertThat(message.findValuesAsString("name"))
                .as("each field needs a number")
                .containsAll(definition.path("properties").propertyNames());
    }

    @Test
    void eachHasTheTraitsOfItsStableKind() {
        var kinds = BuiltInKinds.kinds(KubernetesRelease.V1_34, BetaKind.ALL);
        for (BetaKind beta : BetaKind.ALL) {
            Kind kind = kinds.byResource(beta.group(), beta.version(), beta.plural());
            Kind stable = kinds.byResource(beta.group(), "v1", beta.plural());

            assertThat(kind.strategy().stableKind()).isSameAs(stable);
            assertThat(traits(kind.strategy()))
                    .as(beta.plural())
                    .isEqualTo(traits(stable.strategy()));
            assertThat(BetaKind.definition(beta.group(), beta.version(), beta.plural()))
                    .isEqualTo(kind.definition());
        }
    }

    private static List<Object> traits(KindStrategy strategy) {
        return Arrays.asList(
                strategy.allowsCreateOnUpdate(),
                strategy.allowsUnconditionalUpdate(),
                strategy.resetFields(""),
                strategy.resetFields("status"),
                strategy.defaultPropagation(),
                strategy.readDecorator());
    }
}
