package io.hcp.e2e.load;

import static io.hcp.e2e.load.LoadResult.Connection.LONG_LIVED;
import static io.hcp.e2e.load.LoadResult.Connection.NEW;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.hcp.e2e.load.LoadResult.Sample;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LoadResultTest {
    private static final Sample FAILED = new Sample(NEW, ofSeconds(2), ofSeconds(5), Optional.of("reset"));

    private static Sample succeeded(LoadResult.Connection connection, int start, int end) {
        return new Sample(connection, ofSeconds(start), ofSeconds(end), Optional.empty());
    }

    @Test
    void longestWait_afterAFailure_endsAtTheNextSuccessOnThatKindOfConnection() {
        LoadResult result = new LoadResult(
                List.of(FAILED, succeeded(NEW, 3, 4), succeeded(LONG_LIVED, 5, 6), succeeded(NEW, 8, 9)),
                ofSeconds(10),
                1);

        assertThat(result.longestWait()).isEqualTo(ofSeconds(7));
        assertThat(result.failedShare()).isEqualTo(0.25);
        assertThat(result.lastFailure()).isEqualTo(ofSeconds(2));
        assertThat(result)
                .hasToString(
                        "1 of 3 requests failed on new connections and 0 of 1 on long-lived ones (1 declined and sent again)");
    }

    @Test
    void longestWait_withoutALaterSuccess_lastsUntilTheEnd() {
        assertThat(new LoadResult(List.of(FAILED), ofSeconds(60), 0).longestWait())
                .isEqualTo(ofSeconds(58));
    }
}
