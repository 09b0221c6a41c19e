package dev.kaptan.network.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Instant;

/** A server outside that counts its questions; its names say how it answers. */
class CachingResolverTest {

    private int asked;
    private Instant now = Instant.EPOCH;
    private final CachingResolver cache = new CachingResolver(this::outside, () -> now);

    private Message outside(Message question, boolean overTcp) throws IOException {
        asked++;
        var name = question.getQuestion().getName();
        var kind = name.getLabelString(0);
        if (kind.equals("dead")) {
            throw new IOException("nobody answers");
        }
        int code =
                kind.equals("broken")
                        ? Rcode.SERVFAIL
                        : kind.equals("missing") ? Rcode.NXDOMAIN : Rcode.NOERROR;
        var answer = DnsResponder.reply(question, code);
        if (kind.equals("missing") || kind.equals("empty")) {
            answer.addRecord(
                    new SOARecord(name, DClass.IN, 900, name, name, 1, 1, 1, 1, 5),
                    Section.AUTHORITY);
        } else if (code == Rcode.NOERROR) {
            long seconds = kind.equals("long") ? 3600 : Long.parseLong(kind);
            answer.addRecord(address(name, seconds, asked % 200), Section.ANSWER);
            answer.addRecord(address(name, 4000, 99), Section.ADDITIONAL);
        }
        return answer;
    }

    private static Record address(Name name, long seconds, int last) throws IOException {
        return new ARecord(name, DClass.IN, seconds, InetAddress.getByName("192.0.2." + last));
    }

    private Message ask(String name) throws IOException {
        return cache.resolve(
                Message.newQuery(
                        Record.newRecord(Name.fromString(name + ".test."), Type.A, DClass.IN)),
                false);
    }

    private void pass(long seconds) {
        now = now.plusSeconds(seconds);
    }

    @Test
    void anAnswerIsRepeatedWithWhatIsLeftOfItsTime() throws Exception {
        var first = ask("10").getSection(Section.ANSWER).getFirst();
        pass(4);
        var again = ask("10");
        var second = again.getSection(Section.ANSWER).getFirst();
        assertThat(second.rdataToString()).isEqualTo(first.rdataToString());
        assertThat(second.getTTL()).isEqualTo(6);
        assertThat(again.getSection(Section.ADDITIONAL).getFirst().getTTL()).isEqualTo(3996);
        assertThat(asked).isOne();
        pass(6);
        assertThat(ask("10").getSection(Section.ANSWER).getFirst().getTTL()).isEqualTo(10);
        assertThat(asked).isEqualTo(2);
    }

    @Test
    void aNetworkThatChangesIsNoticedSoon() throws Exception {
        ask("long");
        pass(CachingResolver.LONGEST.toSeconds() - 1);
        ask("long");
        assertThat(asked).isOne();
        pass(1);
        ask("long");
        assertThat(asked).isEqualTo(2);
    }

    @Test
    void missingNamesAreRememberedAsTheirZoneSays() throws Exception {
        for (var kind : new String[] {"missing", "empty"}) {
            asked = 0;
            var code = ask(kind).getRcode();
            pass(4);
            assertThat(ask(kind).getRcode()).isEqualTo(code);
            assertThat(asked).isOne();
            pass(1);
            ask(kind);
            assertThat(asked).isEqualTo(2);
        }
    }

    @Test
    void failuresAreNotRemembered() throws Exception {
        ask("broken");
        ask("broken");
        ask("0");
        ask("0");
        assertThat(asked).isEqualTo(4);
        assertThatThrownBy(() -> ask("dead")).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> ask("dead")).isInstanceOf(IOException.class);
        assertThat(asked).isEqualTo(6);
    }

    @Test
    void aNameIsGivenBackAsItWasAsked() throws Exception {
        ask("10.Example");
        var again = ask("10.eXAMPLE");
        assertThat(asked).isOne();
        assertThat(again.getQuestion().getName()).hasToString("10.eXAMPLE.test.");
    }

    @Test
    void manyNamesDoNotFillTheMemory() throws Exception {
        for (int i = 0; i < 20_000; i++) {
            ask("30.n" + i);
        }
        ask("30.n19999");
        assertThat(asked).isEqualTo(20_000);
        ask("30.n0");
        assertThat(asked).isEqualTo(20_001);
    }
}
