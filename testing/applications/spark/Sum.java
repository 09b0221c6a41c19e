import org.apache.spark.api.java.JavaSparkContext;

import scala.Tuple2;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.UUID;
import java.util.stream.LongStream;

/** Adds the next numbers with a shuffle, round after round, and keeps the result on a claim. */
public final class Sum {

    private static final Path RESULT = Path.of("/data/result");
    private static final int ROUND = 1000;

    public static void main(String[] args) throws Exception {
        try (var spark = new JavaSparkContext()) {
            while (true) {
                var last =
                        (Files.exists(RESULT)
                                        ? Files.readString(RESULT)
                                        : UUID.randomUUID() + " 0 0")
                                .split(" ");
                long count = Long.parseLong(last[1]);
                long sum =
                        spark.parallelize(
                                        LongStream.rangeClosed(count + 1, count + ROUND)
                                                .boxed()
                                                .toList(),
                                        4)
                                .mapToPair(number -> new Tuple2<>(number % 10, number))
                                .reduceByKey(Long::sum)
                                .values()
                                .fold(0L, Long::sum);
                var result =
                        "%s %d %d".formatted(last[0], count + ROUND, Long.parseLong(last[2]) + sum);
                Files.move(
                        Files.writeString(RESULT.resolveSibling("next"), result),
                        RESULT,
                        StandardCopyOption.ATOMIC_MOVE);
                System.out.println("result " + result);
                Thread.sleep(2000);
            }
        }
    }
}
