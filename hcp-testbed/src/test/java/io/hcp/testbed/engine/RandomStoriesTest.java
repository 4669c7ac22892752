package io.hcp.testbed.engine;

import org.junit.jupiter.api.Test;

/** After any sequence of requests and crashes, the machine matches the model. */
class RandomStoriesTest {
    private final long seed = Seeds.print(RandomStoriesTest.class);

    @Test
    void stories_withCrashesAndOldViews_endAsTheModel() {
        var _ = Story.tellWithCrashes(seed, 40);
    }

    @Test
    void stories_withFaults_endAsTheModel() {
        Story.tellWithFaults(seed, 8);
    }
}
