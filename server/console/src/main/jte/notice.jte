@import io.barnabas.console.page.Assets
@import io.barnabas.console.page.ErrorPages.Notice
@param Notice page
<!doctype html>
<html lang="en">
<head>
  <meta charset="utf-8">
  <meta name="viewport" content="width=device-width, initial-scale=1">
  <title>${page.title()} - Barnabas</title>
  <link rel="icon" href="/assets/icon.svg">
  <link rel="stylesheet" href="/assets/console.css?v=${Assets.VERSION}">
  <script src="/assets/theme.js?v=${Assets.VERSION}"></script>
</head>
<body class="notice">
<main>
  <img src="/assets/icon.svg" alt="Barnabas">
  <h1>${page.title()}</h1>
  <p>${page.text()}</p>
  @if(!page.signOutPath().isEmpty())
    @template.signout(path = page.signOutPath(), isButton = true)
  @else
    <a class="button" href="/">${page.status() == 200 || page.status() == 401 ? "Sign in" : "Open the console"}</a>
  @endif
</main>
</body>
</html>
