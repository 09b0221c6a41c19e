package dev.kaptan.gateway.node;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;

class HtmlLinkRewriterTest {

    private static final ProxyUrlRewriter LINKS = new ProxyUrlRewriter("/proxy", Set.of("web:80"));

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    <a href="/a?b=c&amp;d#e">ü</a>        | <a href="/proxy/a?b=c&amp;d#e">ü</a>
                    <A class=x HREF = '/ü ñ'>             | <A class=x HREF = '/proxy/ü ñ'>
                    <img alt="a>b" hidden src=/i.png>     | <img alt="a>b" hidden src=/proxy/i.png>
                    <form action="http://web:80/in"/>     | <form action="/proxy/in"/>
                    <script src="/s">1<a</SCRIPT><a href=/> | <script src="/proxy/s">1<a</SCRIPT><a href=/proxy/>
                    <!DOCTYPE html><!-- - ---><a href=/a> | <!DOCTYPE html><!-- - ---><a href=/proxy/a>
                    1 < 2 <a href=/proxyless>             | 1 < 2 <a href=/proxy/proxyless>
                    """)
    void rewritesTheServersLinksThroughTheProxy(String page, String rewritten) throws IOException {
        assertThat(copy(page, LINKS::rewrite)).isEqualTo(rewritten);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<a href=\"near\"><a href=\"#top\"><a href=\"\"><a href>",
                "<a href=\"https://else.where/a\"><a href=\"//else.where/a\">",
                "<a href=\"/proxy/a\"><a href=\"/proxy?a\">",
                "<a title=\"/a\"><div href=\"/a\">",
                "<!-- > <a href=\"/a\"> -->",
                "<script>write('<a href=\"/a\">')</script>",
                "<textarea><a href=\"/a\"></textarea>"
            })
    void leavesEverythingElseUnchanged(String page) throws IOException {
        assertThat(copy(page, LINKS::rewrite)).isEqualTo(page);
    }

    @Test
    void keepsALongValueIntact() throws IOException {
        String image = "<img src=\"data:image/png;base64," + "A".repeat(100_000) + "\">";

        assertThat(copy(image + "<a href=/a>", LINKS::rewrite))
                .isEqualTo(image + "<a href=/proxy/a>");
    }

    @Test
    void losesNoByteOfAMalformedPage() throws IOException {
        var parts =
                List.of("<", ">", "/", "=", "\"", "'", " ", "!", "-", "a", "href", "script", "ü");
        long seed = 14;
        var random = new SplittableRandom(seed);
        for (int round = 0; round < 2000; round++) {
            var page = new StringBuilder();
            random.ints(random.nextInt(40), 0, parts.size())
                    .forEach(i -> page.append(parts.get(i)));

            assertThat(copy(page.toString(), link -> link))
                    .as("seed %d", seed)
                    .isEqualTo(page.toString());
        }
    }

    @Test
    void streamsTheBeginningWhileTheServerIsStillWriting() throws IOException {
        var out = new ByteArrayOutputStream();
        var seen = new StringBuilder();
        InputStream server =
                new ByteArrayInputStream("<a href=/a>wait".getBytes(UTF_8)) {
                    @Override
                    public synchronized int read(byte[] buffer, int offset, int length) {
                        seen.append(out.toString(UTF_8));
                        return super.read(buffer, offset, length);
                    }
                };

        new HtmlLinkRewriter(server, out, LINKS::rewrite).copy();

        assertThat(seen).hasToString("<a href=/proxy/a>wait");
    }

    private static String copy(String page, UnaryOperator<String> links) throws IOException {
        var out = new ByteArrayOutputStream();
        new HtmlLinkRewriter(new ByteArrayInputStream(page.getBytes(UTF_8)), out, links).copy();
        return out.toString(UTF_8);
    }
}
