# Sends several requests to a port and prints one line per response, or an empty line if there is none.
# Arguments: tcp/HOST/PORT or udp/HOST/PORT, path, times
use strict;
use IO::Select;
use IO::Socket::INET;

my ($target, $path, $times) = @ARGV;
my ($protocol, $host, $port) = split '/', $target;
for (1 .. $times) {
    my $answer = '';
    my $socket = IO::Socket::INET->new(Proto => $protocol, PeerHost => $host, PeerPort => $port, Timeout => 5);
    if ($socket) {
        $socket->send($protocol eq 'tcp' ? "GET $path HTTP/1.0\r\nHost: $host\r\n\r\n" : $path);
        my $ready = IO::Select->new($socket);
        while ($ready->can_read(5) && sysread $socket, $answer, 4096, length $answer) {
            last if $protocol eq 'udp';
        }
    }
    $answer =~ s/.*?\r\n\r\n//s;
    print "$answer\n";
}
