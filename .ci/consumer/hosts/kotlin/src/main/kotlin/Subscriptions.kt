// Two builds of one entity. The second has added properties with default values.

import dev.pando.*
import dev.pando.core.Step
import dev.pando.core.wire.WireDefault
import dev.pando.core.wire.WireName
import java.nio.file.Path

annotation class Nullable

@WireName("Subscription")
@JvmRecord
data class FirstBuild(val id: String) : Entity<FirstBuild.Choose, FirstBuild.State> {
    @JvmRecord data class Choose(val plan: String) : Ask<FirstBuild, State>
    @JvmRecord data class State(val plan: String, val credits: Int)

    override fun init() = State("free", 0)
    override fun handle(request: Choose, state: State): Step<State> =
        Step.reply(request, state, state.copy(plan = request.plan))
}

@JvmRecord
data class Subscription(val id: String) : Entity<Subscription.Choose, Subscription.State> {
    @JvmRecord data class Choose(val plan: String) : Ask<Subscription, State>

    @JvmRecord
    data class State(
        val invoices: Int,
        val plan: String = "free",
        val credits: Int = 5,
        val autoRenew: Boolean = true,
        val features: List<String> = listOf("mail"),
        @WireDefault("2") val seats: Int = 1,
        @Nullable val coupon: String? = null,
    )

    override fun init() = State(0)
    override fun handle(request: Choose, state: State): Step<State> =
        Step.reply(request, state, state.copy(plan = request.plan))
}

fun main() {
    val folder = Path.of("billing")
    Pando.start(folder, FirstBuild::class.java).use { it.call(FirstBuild("ada"), FirstBuild.Choose("pro")) }
    val stored = Pando.start(folder, Subscription::class.java).use { it.call(Subscription("ada"), Subscription.Choose("team")) }
    check(stored == Subscription.State(invoices = 0, plan = "pro", credits = 0, seats = 2)) { "the state has become $stored" }
}
