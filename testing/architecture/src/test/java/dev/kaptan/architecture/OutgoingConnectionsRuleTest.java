package dev.kaptan.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Map.entry;

import com.tngtech.archunit.core.domain.JavaAccess;

import org.junit.jupiter.api.Test;

import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Requires every client to get its trust and its proxy from the one place that decides them. */
class OutgoingConnectionsRuleTest {

    /** These fall back to the JVM's trust store or proxy, which ignore the user's variables. */
    private static final Pattern JVM_DEFAULTS =
            Pattern.compile(
                    String.join(
                            "|",
                            "java.net.http.HttpClient.(newBuilder|newHttpClient)\\(.*",
                            "java.net.URL.openConnection\\(.*",
                            "java.net.ProxySelector.getDefault\\(.*",
                            "javax.net.ssl.TrustManagerFactory.getInstance\\(.*",
                            "javax.net.ssl.SSL(Context|SocketFactory).getDefault\\(.*",
                            "org.springframework.web.client.Rest(Client.create|Template.<init>)\\(.*"));

    private static final Pattern NOT_SHIPPED =
            Pattern.compile("dev.kaptan.(robustness|benchmarks|api.model.generator|testing)\\..*");

    private static final Map<String, String> EXEMPT =
            Map.ofEntries(
                    entry("EnvironmentProxySelector", "creates the HTTP clients"),
                    entry("TlsContexts", "creates the trust managers"),
                    entry("ManifestLocator", "opens a jar"));

    @Test
    void noOtherClassUsesTheJvmsDefaults() {
        var users =
                MainClasses.ALL.stream()
                        .filter(type -> !NOT_SHIPPED.matcher(type.getName()).matches())
                        .filter(type ->
                                type.getAccessesFromSelf().stream()
                                        .map(JavaAccess::getTarget)
                                        .anyMatch(target ->
                                                JVM_DEFAULTS
                                                        .matcher(target.getFullName())
                                                        .matches()))
                        .map(type -> type.getName().replaceAll(".*\\.|\\$.*", ""))
                        .collect(Collectors.toCollection(TreeSet::new));

        assertThat(users)
                .as("use EnvironmentProxySelector.client and TlsContexts")
                .containsExactlyInAnyOrderElementsOf(EXEMPT.keySet());
    }
}
