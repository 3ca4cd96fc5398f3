@import io.barnabas.console.page.Problem
@param Problem problem
@param boolean isOpen = false
<details open="${isOpen}">
  <summary><mark class="${problem.isSevere() ? "bad" : null}">${problem.isSevere() ? "Critical" : "Warning"}</mark> ${problem.title()}</summary>
  <p class="utc">${problem.explanation()}</p>
  @if(!problem.command().isEmpty())
    <pre><code>${problem.command()}</code></pre>
  @endif
  @for(var effect : problem.effects())
    @template.problem(problem = effect)
  @endfor
</details>
