package dev.kaptan.build.tests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.build.Checkout;
import dev.kaptan.build.SourceTree;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

class TestCatalogTest {

    @TempDir private Path root;

    @Test
    void everyTestOfKaptanIsInATierAndInAShard() throws IOException {
        var catalog = new TestCatalog(SourceTree.ROOT);

        assertThat(catalog.problems()).isEmpty();
        assertThat(
                        Shard.plan(
                                Files.readAllLines(SourceTree.ROOT.resolve("testing/shards.txt")),
                                catalog.classes()))
                .filteredOn(shard -> shard.tier().equals(Optional.of(Tier.VERIFY)))
                .flatExtracting(Shard::classes)
                .extracting(TestClass::name)
                .containsOnlyOnce(getClass().getName());
    }

    private TestCatalog catalog(String pom, String source) throws IOException {
        var checkout = new Checkout(root);
        checkout.write("pom.xml", "<module>m</module>");
        checkout.write("m/pom.xml", pom);
        checkout.write("m/src/test/java/p/A.java", "package p; " + source);
        return new TestCatalog(root);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    class ATest { @Test void a() {} }                                           | VERIFY
                    class AIT { @Test void a() {} }                                             | INTEGRATION
                    @Tag("verify") class AIT { @Test void a() {} }                              | VERIFY
                    class ATest { @Test void a() {} @Tag("nightly") @Test void b() {} }         | VERIFY NIGHTLY
                    class ATest { @Tag("verify") @Tag("nightly") @Test void a() {} }            | VERIFY NIGHTLY
                    @Tag("nightly") class ATest { @Nested class B { @Test void a() {} } }       | NIGHTLY
                    abstract class C<T> { @Test void a() {} } class AIT extends C<String> {}    | INTEGRATION
                    @Tag("nightly") @interface Slow {} @Slow class ATest { @Test void a() {} }  | NIGHTLY
                    """)
    void aTestHasTheTierThatMavenRunsItIn(String source, String tiers) throws IOException {
        var catalog = catalog("maven-failsafe-plugin", source);

        assertThat(catalog.problems()).isEmpty();
        assertThat(catalog.classes())
                .flatExtracting(TestClass::tiers)
                .map(Tier::name)
                .containsExactlyInAnyOrder(tiers.split(" "));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    class ACheck { @Test void a() {} }                              | must end in Test or IT
                    abstract class C { @Test void a() {} } class OnB extends C {}   | must end in Test or IT
                    class AIT { @Test void a() {} }                                 | must use maven-failsafe-plugin
                    @Tag("slow") class ATest { @Test void a() {} }                  | the tag slow is no tier
                    class ATest { static class Inner { @Test void a() {} } }        | must be @Nested
                    """)
    void aTestInNoTierIsAProblem(String source, String problem) throws IOException {
        assertThat(catalog("", source).problems()).singleElement().asString().endsWith(problem);
    }
}
