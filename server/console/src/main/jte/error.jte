@import io.barnabas.console.page.Frame
@param Frame frame
@param String page
@template.layout(frame = frame, content = @`
  <h1>${frame.title()}</h1>
  <article class="problem">${page}</article>
  <p><a class="button" href="/" id="back">Back</a></p>
`)
