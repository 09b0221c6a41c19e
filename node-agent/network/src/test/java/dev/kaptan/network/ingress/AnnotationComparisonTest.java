package dev.kaptan.network.ingress;

import static org.assertj.core.api.SoftAssertions.assertSoftly;

import dev.kaptan.network.http.NginxProcess;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Puts each of nginx's own variables into each annotation that takes variables, and compares the
 * result with that of the directive which ingress-nginx makes of the annotation.
 */
@Tag("nightly")
class AnnotationComparisonTest {

    private static final String PATH = "/(shop|blog)/(.*)";
    private static final String AUTH_URL = "auth-url=http://auth.default.svc/check";

    private static final List<String> VARIABLES =
            List.of(
                    ("$1 $2 $3 $1x$2 $host ${host}x $HOST $http_host $scheme $https $request_method"
                         + " $request_uri $uri $document_uri $args $query_string $is_args $arg_a"
                         + " $arg_B $arg_none $cookie_Id $cookie_none $http_x_own $http_none"
                         + " $http_x_forwarded_proto $content_type $remote_addr $remote_user"
                         + " $proxy_add_x_forwarded_for")
                            .split(" "));

    private static final List<String> TARGETS =
            List.of("/shop/a", "/BLOG/a/b;c&d?a=1&b=%2F+&a=2", "/shop/%41+%26,/?ba=1");

    private static final String[] HEADERS = {
        "Cookie=xid=0; id=7; b=8",
        "X-Own=a,b",
        "X-Forwarded-For=192.0.2.9",
        "X-Forwarded-Proto=ftp",
        "X-Forwarded-Prefix=/forged",
        "Content-Type=text/plain",
        "Authorization=Basic YW5uOnNlY3JldA=="
    };

    /**
     * @param auth the directives for the subrequest, or empty if there is none
     */
    private record Case(String directives, String auth, List<String> annotations) {
        Case(String directives, String auth, String... annotations) {
            this(directives, auth, List.of(annotations));
        }
    }

    @AutoClose private final IngressFixture proxy = new IngressFixture();

    AnnotationComparisonTest() throws Exception {}

    private static String rewrite(String target) {
        return "rewrite \"(?i)%s\" \"%s\" break;".formatted(PATH, target);
    }

    private static Stream<Case> casesOf(String variable) {
        var value = "/v" + variable;
        var header = "proxy_set_header X-Value \"" + value + "\";";
        var cases = new ArrayList<Case>();
        for (var target : List.of(value, "/new?v=" + variable, "/new?v=" + variable + "?")) {
            // nginx puts the space of this value into the request line, where Kaptan escapes it.
            if (!target.contains("=$proxy_add_x_forwarded_for")) {
                cases.add(new Case(rewrite(target), "", "rewrite-target=" + target));
            }
        }
        cases.add(new Case(header, "", "configuration-snippet=" + header));
        cases.add(
                new Case(
                        rewrite("/$2?c=d") + "proxy_set_header X-Forwarded-Prefix " + value + ";",
                        "",
                        "rewrite-target=/$2?c=d",
                        "x-forwarded-prefix=" + value));
        cases.add(
                new Case(
                        "return 301 https://new" + value + ";",
                        "",
                        "permanent-redirect=https://new" + value));
        if (!variable.matches("\\$(document_)?uri")) { // the subrequest's path is internal
            cases.add(new Case("", header, AUTH_URL, "auth-snippet=" + header));
        }
        return cases.stream();
    }

    /** The redirects precede the restrictions. */
    private static Stream<Case> order() {
        var denied = "denylist-source-range=127.0.0.1";
        return Stream.of(
                new Case("deny all;", "", denied),
                new Case(
                        "deny all; return 302 http://n;", "", denied, "temporal-redirect=http://n"),
                new Case(
                        "deny all;" + rewrite("http://n/$1"),
                        "",
                        denied,
                        "rewrite-target=http://n/$1"),
                new Case(rewrite("http://n/$1"), " ", AUTH_URL, "rewrite-target=http://n/$1"));
    }

    private String server(int port, String host, Case each) {
        return """
        server {
          listen 127.0.0.1:%d; server_name %s;
          location = /auth { internal; %s proxy_pass http://127.0.0.1:%d/check; }
          location ~* "^%s" { %s %s proxy_pass http://127.0.0.1:%d; }
        }
        """
                .formatted(
                        port,
                        host,
                        each.auth(),
                        proxy.portOf("auth"),
                        PATH,
                        each.auth().isEmpty() ? "" : "auth_request /auth;",
                        each.directives(),
                        proxy.portOf("web"));
    }

    @Test
    void annotationsHaveTheEffectOfTheirDirectives(@TempDir Path directory) throws Exception {
        var cases =
                Stream.concat(VARIABLES.stream().flatMap(each -> casesOf(each)), order()).toList();
        try (var nginx =
                NginxProcess.start(
                        directory,
                        port ->
                                IntStream.range(0, cases.size())
                                        .mapToObj(i -> server(port, "h" + i, cases.get(i)))
                                        .collect(Collectors.joining()))) {
            var outcomes = new ArrayList<List<String>>();
            for (int i = 0; i < cases.size(); i++) {
                var annotations = new ArrayList<>(cases.get(i).annotations());
                annotations.add("use-regex=true");
                proxy.ingresses.clear();
                proxy.add("web", "h" + i + PATH, annotations.toArray(String[]::new));
                for (var target : TARGETS) {
                    var url = "h" + i + target;
                    outcomes.add(
                            List.of(
                                    annotations + " " + target,
                                    outcome(proxy.port, url),
                                    outcome(nginx.port(), url)));
                }
            }
            assertSoftly(softly ->
                    outcomes.forEach(each ->
                            softly.assertThat(each.get(1))
                                    .as("%s", each.get(0))
                                    .isEqualTo(each.get(2))));
        }
    }

    private String outcome(int port, String url) throws Exception {
        proxy.received.clear();
        var response = proxy.send(port, "GET", url, HEADERS);
        var seen = new ArrayList<Object>();
        seen.add(response.getStatus());
        seen.add(
                response.getStatus() == 200
                        ? response.getContentAsString()
                        : response.getHeaders().get("Location"));
        for (var service : List.of("auth", "web")) {
            var headers = proxy.received.get(service);
            seen.add(
                    headers == null
                            ? "-"
                            : headers.get("X-Value") + " " + headers.get("X-Forwarded-Prefix"));
        }
        return seen.toString();
    }
}
