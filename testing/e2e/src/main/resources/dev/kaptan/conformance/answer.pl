# Responds to each request with a description of it, and remembers the last message that it received.
# Arguments: ports, such as tcp/80 and udp/53. /ok-for/5 fails after five seconds.
use strict;
use IO::Select;
use IO::Socket::INET;
use POSIX;

$| = 1;
$SIG{TERM} = sub { exit };
$SIG{CHLD} = 'IGNORE';
my $host = (uname)[1];
my $start = time;

my $sockets = IO::Select->new;
for my $port (@ARGV) {
    my ($protocol, $number) = split '/', $port;
    my @options = $protocol eq 'tcp' ? (Listen => 128, ReuseAddr => 1) : ();
    $sockets->add(IO::Socket::INET->new(Proto => $protocol, LocalPort => $number, @options) or die "$port: $!");
}

sub seen {
    my ($socket, $method, $path) = @_;
    open my $file, '<', '/tmp/entry';
    my $entry = <$file> // '';
    return sprintf '{"host": "%s", "port": %d, "client": "%s", "method": "%s", "path": "%s", "entry": "%s"}',
        $host, $socket->sockport, $socket->peerhost, $method, $path, $entry;
}

sub serve {
    my $client = shift;
    alarm 60;
    my ($method, $path) = split ' ', (<$client> // exit);
    my $length = 0;
    while (($_ = <$client> // '') =~ /\S/) {
        $length = $1 if /^content-length: *(\d+)/i;
    }
    if ($length && read $client, my $text, $length) {
        open my $file, '>', '/tmp/entry';
        print $file $text;
        close $file;
    }
    print "$method $path\n";
    my $code = $path =~ m{/ok-for/(\d+)} && time - $start >= $1 ? 500 : 200;
    my $answer = seen($client, $method, $path);
    print $client "HTTP/1.1 $code Answer\r\nContent-Type: application/json\r\nConnection: close\r\nContent-Length: ",
        length $answer, "\r\n\r\n", $method eq 'HEAD' ? '' : $answer;
    # Unread data would reset the connection.
    $client->shutdown(1);
    1 while sysread $client, $_, 4096;
}

while (1) {
    for my $socket ($sockets->can_read) {
        if ($socket->socktype == SOCK_DGRAM) {
            $socket->recv(my $text, 1500);
            $socket->send(seen($socket, 'UDP', $text));
        } elsif (my $client = $socket->accept) {
            next if fork // 1;
            serve($client);
            exit;
        }
    }
}
