import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Reads a whole topic, prints the result, and appends the next number. Its keys are the origin. */
public final class Sum {

    private static final TopicPartition NUMBERS = new TopicPartition("numbers", 0);

    public static void main(String[] args) throws Exception {
        var settings = Map.<String, Object>of("bootstrap.servers", "kafka:9092");
        var producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        var consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        producer.partitionsFor(NUMBERS.topic()); // creates it
        consumer.assign(List.of(NUMBERS));
        while (true) {
            var origin = UUID.randomUUID().toString();
            long count = 0;
            long sum = 0;
            long end = consumer.endOffsets(List.of(NUMBERS)).get(NUMBERS);
            consumer.seek(NUMBERS, 0);
            while (consumer.position(NUMBERS) < end) {
                for (var record : consumer.poll(Duration.ofSeconds(1))) {
                    origin = record.key();
                    count++;
                    sum += Long.parseLong(record.value());
                }
            }
            System.out.printf("result %s %d %d%n", origin, count, sum);
            producer.send(new ProducerRecord<>(NUMBERS.topic(), origin, Long.toString(count + 1)))
                    .get();
            Thread.sleep(1000);
        }
    }
}
